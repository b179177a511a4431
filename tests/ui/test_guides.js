// The five guided experiments do what the page says to expect, on `troupe dev --masters=3`.
import assert from 'node:assert/strict';
import { ROLES } from '../../cli/troupectl/ui/page/roles.js';
import { check, ctl, finish, openPage, startUi, until } from './browser.js';

const page = await openPage((await startUi()).url);
await page.sees('.summary', 'may still fail');
await page.press('Experiments');

const guide = (title, name, expect) => check(`guided: ${title}`, async () => {
    await page.sees('.summary', '3 of 3');
    const leader = await page.leader();
    await page.press(`Run: ${title}`);
    await expect(leader);
    await until(async () => await page.locator('.progress .tag.ready').count() === 3);
    await page.press('Show the report');
    await page.sees(`[data-id="${name}-1"] .verdict`, /Passed|Failed/);
    assert.match(await ctl('chaos', 'report', `${name}-1`), /Completed, Passed/);
});
const otherLeads = leader => until(async () => await page.leader() !== leader);

await guide('A slow disk', 'slow-disk', () => page.sees('.strip .last', /; ([2-9]\d\d ms|\d\.\d s) at/));
await guide('The leader dies', 'leader-dies', () => page.sees('nav [aria-current]', 'Raft'));
await check('an election is replayed step by step', async () => {
    const steps = () => page.locator('[aria-label=elections] tbody tr').count();
    await page.press('Raft');
    await page.press('Replay in slow motion');
    assert.ok(await steps() <= 2);
    await page.sees('.member', 'candidate');
    await page.sees('[aria-label=elections]', 'leads in term');
    await page.press('Live');
    await page.press('Experiments');
});
await check('each actor says what it does', async () => {
    const roles = (await ctl('get', 'actors', '-o', 'jsonpath={.items[*].metadata.name}')).split(' ').map(name => name.split('/')[0]);
    assert.ok(roles.includes('store'));
    assert.deepEqual(roles.filter(role => !ROLES[role]), []);
    await page.press('Cluster');
    await page.select('scheduler/master-1');
    await page.sees('.purpose', 'Chooses a node');
    await page.press('Experiments');
});
await guide('A minority is cut off', 'minority', otherLeads);
await guide('The quorum is lost and returns', 'quorum', () => page.sees('.summary', 'No quorum'));
await guide('A node dies under load', 'node-dies', async () => {
    const podsOnFirst = async () => (await ctl('get', 'pods', '--field-selector', 'spec.nodeName=node-1', '--no-headers'));
    await until(async () => /Running/.test(await podsOnFirst()));
    await until(async () => /Terminating/.test(await podsOnFirst()));
    await until(async () => !await podsOnFirst());
});
await check('the load is deleted with its experiment', async () => {
    await page.part('node-dies-1').getByRole('button', { name: 'Delete' }).click();
    await until(async () => !await ctl('get', 'deployments', '-o', 'name'));
});
await check('the console has no error', () => assert.deepEqual(page.problems, []));
await finish();
