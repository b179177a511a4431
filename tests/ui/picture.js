// Makes pictures of the page.
//
//   troupe dev --masters=3 --nodes=4 -- node tests/ui/picture.js docs/images/ui.png     the README's
//   troupe dev --masters=3 --nodes=1000 -- node tests/ui/picture.js FOLDER              every view
import { apply, ctl, deployment, finish, openPage, sleep, startUi } from './browser.js';

const [target] = process.argv.slice(2);
const nodes = (await ctl('get', 'nodes', '-o', 'name')).trim().split('\n').length;
await apply(deployment('web', Math.max(14, Math.ceil(nodes * 0.6))));
await apply(deployment('database', 2));
const page = await openPage((await startUi()).url, { viewport: { width: 1340, height: 680 } });
await page.sees('.summary', 'may still fail');
await sleep(6000); // the strip fills
await page.getByLabel('write').click();
await page.press('Kill the leader');
await page.sees('.incidents', 'back after');
await sleep(3000);
const follower = await page.leader() === 'master-3' ? 'master-2' : 'master-3';
await page.select(`node/${follower}`);
await page.press('Cut off');
await sleep(3000);
if (target.endsWith('.png')) {
    await page.screenshot({ path: target });
    await finish();
}

async function shoot(view) {
    await page.press(view);
    for (const [name, width, colorScheme] of [['light', 1340, 'light'], ['dark', 1340, 'dark'], ['phone', 380, 'light']]) {
        await page.setViewportSize({ width, height: 1100 });
        await page.emulateMedia({ colorScheme });
        await sleep(200);
        await page.screenshot({ path: `${target}/${view}-${name}.png` });
    }
    await page.setViewportSize({ width: 1340, height: 800 });
}

await shoot('Cluster');
await shoot('Raft');
await apply(deployment('huge', 1, { nodeSelector: { disk: 'none' } }));
await page.press('Workloads');
await page.locator('td button', { hasText: 'database' }).first().click();
await shoot('Workloads');
await ctl('delete', 'deployment', 'huge'); // an experiment waits for all deployments
await page.press('Request');
await page.press('Trace a write');
await shoot('Request');
await page.press('Experiments');
await page.press('Run: A minority is cut off');
await page.sees('.verdict', /Passed|Failed/);
await shoot('Experiments');
console.log(page.problems.join('\n'));
await finish();
