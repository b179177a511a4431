// client - uses a cluster through Kubernetes' own client library for JavaScript, as programs do.
// Prints a line for each thing that it did: "ok WHAT", or "not ok WHAT: what was there instead".
//
//     KUBECONFIG=FILE node client.mjs          deployment "web" of one nginx pod runs there
//     KUBECONFIG=FILE node client.mjs follow   writes the names of ConfigMaps, until one is "last"
//
// Run it in the folder that tests/fetch_client names.
import * as k8s from '@kubernetes/client-node';
import assert from 'node:assert/strict';
import { PassThrough, Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';

const namespace = 'default';
const config = new k8s.KubeConfig();
config.loadFromDefault();
const core = config.makeApiClient(k8s.CoreV1Api);
const apps = config.makeApiClient(k8s.AppsV1Api);

async function step(what, run) {
    try {
        await run();
        console.log(`ok ${what}`);
    } catch (error) {
        console.log(`not ok ${what}: ${String(error.stack ?? error.message ?? error).replaceAll('\n', ' ').slice(0, 600)}`);
    }
}

async function until(what, isTrue) {
    for (let i = 0; i < 200; i++) {
        if (await isTrue()) return;
        await pause(100);
    }
    assert.fail(`not within 20 s: ${what}`);
}

// The names of an informer's objects, as they come and go.
async function follow(onName) {
    const list = () => core.listNamespacedConfigMap({ namespace });
    const informer = k8s.makeInformer(config, `/api/v1/namespaces/${namespace}/configmaps`, list);
    informer.on('add', (map) => onName(`+${map.metadata.name}`));
    informer.on('delete', (map) => onName(`-${map.metadata.name}`));
    informer.on('error', () => setTimeout(() => informer.start(), 200)); // as the library's examples do
    await informer.start();
    return informer;
}

if (process.argv[2] === 'follow') {
    const informer = await follow((name) => {
        console.log(name);
        if (name === '+last') informer.stop();
    });
} else {
    const web = (await core.listNamespacedPod({ namespace, labelSelector: 'app=web' })).items[0].metadata.name;

    await step('typed objects are created, read, replaced, listed by pages and deleted', async () => {
        for (const name of ['a', 'b', 'c'])
            await core.createNamespacedConfigMap({ namespace, body: { metadata: { name, labels: { of: 'client' } }, data: { k: name } } });
        const map = await core.readNamespacedConfigMap({ namespace, name: 'a' });
        map.data.k = 'new';
        assert.equal((await core.replaceNamespacedConfigMap({ namespace, name: 'a', body: map })).data.k, 'new');
        await assert.rejects(core.replaceNamespacedConfigMap({ namespace, name: 'a', body: map }), { code: 409 });
        const first = await core.listNamespacedConfigMap({ namespace, labelSelector: 'of=client', limit: 2 });
        const rest = await core.listNamespacedConfigMap({ namespace, labelSelector: 'of=client', _continue: first.metadata._continue });
        assert.deepEqual([...first.items, ...rest.items].map((item) => item.metadata.name), ['a', 'b', 'c']);
        await core.deleteCollectionNamespacedConfigMap({ namespace, labelSelector: 'of=client' });
        await assert.rejects(core.readNamespacedConfigMap({ namespace, name: 'a' }), { code: 404 });
    });

    await step('an object is patched in each of the four ways', async () => {
        const patch = async (strategy, body, more) =>
            (await apps.patchNamespacedDeployment({ namespace, name: 'web', body, ...more }, k8s.setHeaderOptions('Content-Type', strategy))).metadata.labels;
        const { StrategicMergePatch, MergePatch, JsonPatch, ServerSideApply } = k8s.PatchStrategy;
        assert.equal((await patch(StrategicMergePatch, { metadata: { labels: { one: '1' } } })).one, '1');
        assert.equal((await patch(MergePatch, { metadata: { labels: { one: null, two: '2' } } })).one, undefined);
        assert.equal((await patch(JsonPatch, [{ op: 'replace', path: '/metadata/labels/two', value: '3' }])).two, '3');
        const wanted = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web', labels: { three: '4' } } };
        assert.equal((await patch(ServerSideApply, wanted, { fieldManager: 'client' })).three, '4');
    });

    await step('objects of kinds that the program does not know are applied from a file', async () => {
        const objects = k8s.KubernetesObjectApi.makeApiClient(config);
        const all = k8s.loadAllYaml('{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {k: v}}\n---\n' +
            '{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: i}, spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}\n');
        for (const object of all) await objects.create(object);
        assert.equal((await objects.read(all[0])).data.k, 'dg==');
        for (const object of all) await objects.delete(object);
        await assert.rejects(objects.read(all[1]), { code: 404 });
    });

    await step('an informer tells what comes and goes', async () => {
        const names = [];
        const informer = await follow((name) => names.push(name));
        await core.createNamespacedConfigMap({ namespace, body: { metadata: { name: 'told' } } });
        await until('the addition', () => names.includes('+told'));
        await core.deleteNamespacedConfigMap({ namespace, name: 'told' });
        await until('the deletion', () => names.includes('-told'));
        await informer.stop();
    });

    const run = (command, input) => new Promise((resolve, reject) => {
        const out = new PassThrough();
        const said = text(out);
        new k8s.Exec(config).exec(namespace, web, 'nginx', command, out, process.stderr, input ?? null, false, async (status) => {
            out.end();
            resolve({ said: await said, code: status.details?.causes?.[0].message ?? '0' });
        }).catch(reject);
    });
    await step('a command runs in a container, with its input, output and exit code', async () => {
        assert.deepEqual(await run(['sh', '-c', 'read line; echo "heard $line"; exit 7'], Readable.from(['words\n'])), { said: 'heard words\n', code: '7' });
    });

    await step('a log is followed', async () => {
        const out = new PassThrough();
        let log = '';
        out.on('data', (part) => (log += part));
        // The library has no handler for the error that its own abort() causes.
        out.on('pipe', (source) => source.on('error', (error) => assert.equal(error.name, 'AbortError')));
        const end = await new k8s.Log(config).log(namespace, web, 'nginx', out, { follow: true, tailLines: 100 });
        await until('a line', () => log.includes('start worker process'));
        end.abort();
    });

    await step('a port of a pod is forwarded', async () => {
        const out = new PassThrough();
        const input = new PassThrough();
        let page = '';
        out.on('data', (part) => (page += part));
        await new k8s.PortForward(config).portForward(namespace, web, [80], out, null, input);
        input.write('GET / HTTP/1.1\r\nHost: web\r\nConnection: close\r\n\r\n');
        await until('the page', () => page.includes('Welcome to nginx'));
    });

    await step('it reads health, versions and what nodes and pods use', async () => {
        assert.equal(await new k8s.Health(config).readyz({}), true);
        assert.equal((await config.makeApiClient(k8s.VersionApi).getCode()).major, '1');
        assert.equal((await k8s.topNodes(core)).length, 1);
        const metrics = new k8s.Metrics(config);
        await until('metrics', async () => (await metrics.getPodMetrics(namespace)).items.length > 0);
        assert.equal((await k8s.topPods(core, metrics, namespace)).length, 1);
    });
    process.exit(0); // connections of streams may be open
}
