// The page on `troupe dev --containers --nodes=2`: faults of pods and of the only master, and the user's URL in the strip.
import assert from 'node:assert/strict';
import { apply, check, ctl, deployment, finish, openPage, startUi, until } from './browser.js';

await apply(deployment('web', 1, { nodeName: 'node-2', containers: [{ name: 'web', image: 'busybox', command: ['httpd', '-f', '-h', '/etc'] }] }));
await apply({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec: { type: 'NodePort', selector: { app: 'web' }, ports: [{ port: 80, nodePort: 30080 }] } });
await ctl('rollout', 'status', 'deployment/web');
await until(() => fetch('http://127.0.0.1:30080/hostname', { signal: AbortSignal.timeout(1000) }).catch(() => null));
const page = await openPage((await startUi()).url);
const pod = async () => (await ctl('get', 'pods', '-o', 'jsonpath={.items[*].metadata.name}')).trim();
const cause = async label => {
    await page.press(label);
    await page.press('Cause the fault');
};
const picture = name => process.env.LOG_DIR && page.screenshot({ path: `${process.env.LOG_DIR}/${name}.png` });
const answers = () => until(async () => !await page.locator('.service .hint').textContent());

await check('a fresh page lists no recovery, and measures a URL', async () => {
    await page.getByLabel('Your URL').fill('localhost:30080/hostname');
    await page.keyboard.press('Enter');
    await page.sees('.service', /100\.0 % available, no gap/);
    assert.equal(await page.locator('.incidents').count(), 0);
});

await check('a pod is cut off until a click, and the strip has the gap', async () => {
    await page.press('Workloads');
    await page.press(`default/${await pod()}`);
    await page.getByLabel('Hit').selectOption('app=web');
    await page.getByLabel('A fault ends after').selectOption('a click on End');
    await cause('Cut off');
    await page.sees('.service .gap', /longest gap [2-9]\.\d s/);
    await picture('pod-cut-off');
    await page.press('End');
    await answers();
});

await check('a pod is killed', async () => {
    const before = await pod();
    await cause('Kill');
    await until(async () => /^web\S+$/.test(await pod()) && await pod() !== before);
    await ctl('rollout', 'status', 'deployment/web');
    await answers();
});

await check('the only master is switched off and on, and the URL goes on', async () => {
    await page.press('Cluster');
    await page.select('node/node-1');
    await cause('Power off');
    await page.sees('.chosen', 'switched off');
    await page.sees('.strip .gap', /longest gap [5-9]\.\d s/);
    await answers();
    await picture('master-off');
    await page.press('Switch on');
    await page.sees('.incidents li', /node\/node-1 .*back after/);
});

await check('the console has no error', () => assert.deepEqual(page.problems, []));
await finish();
