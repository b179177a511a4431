// The manual's site: its links, its blocks, and its search.
import assert from 'node:assert/strict';
import { check, finish, openPage } from './browser.js';

const SITE = 'http://127.0.0.1:8000';
const PAGE_OF_WORDS = {
    'high availability': 'high-availability', failover: 'high-availability', 'air gap': 'air-gap', OIDC: 'users',
    'virtual IP': 'several-machines', HPA: 'faq', 'data directory': 'faq', 'Raspberry Pi': 'small-machines',
    uninstall: 'install', 'private registry': 'images', 'disable traefik': 'from-k3s', CrashLoopBackOff: 'troubleshooting',
    'Getting Real Client IP with k3s': 'faq', 'k3s disk space usage': 'faq', 'migrate from k3s': 'from-k3s',
    'x509: certificate signed by unknown authority': 'troubleshooting',
};

const page = await openPage(SITE);
await check('a link leads to its heading, and commands are blocks', async () => {
    await page.getByRole('link', { name: 'Debian packages' }).click();
    await page.sees('h2:target', 'Packages');
    await page.sees('pre', 'sudo scripts/package');
    assert.deepEqual(page.problems, []);
});
for (const [words, name] of Object.entries(PAGE_OF_WORDS)) {
    await check(`a search for "${words}" has ${name} among its first three hits`, async () => {
        await page.goto(`${SITE}/search.html?q=${encodeURIComponent(words)}`);
        await page.sees('article');
        const hits = await page.locator('article a').evaluateAll(links => links.slice(0, 3).map(link => link.pathname));
        assert.ok(hits.includes(`/docs/${name}.html`), String(hits));
    });
}
await finish();
