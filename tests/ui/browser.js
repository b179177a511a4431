// What the scripts of this folder share: `troupectl ui`, Chromium, and checks. They run with the
// programs in PATH, the cluster in the environment, and UI_TOOLS as tests/ui/fetch_tools prints it.
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';

export const PATIENCE_MS = 1000 * Math.max(Number(process.env.TROUPE_TEST_PATIENCE_S) || 0, 20);
const children = [];
let browser;
let lastPage;
process.on('exit', () => children.forEach(child => child.kill('SIGKILL')));

export const run = (program, words, input = '') => new Promise((resolve, reject) => {
    execFile(program, words, (error, out) => (error ? reject(error) : resolve(out))).stdin.on('error', () => {}).end(input);
});
export const ctl = (...words) => run('troupectl', words);
export const apply = object => run('troupectl', ['apply', '-f', '-'], JSON.stringify(object));
export const sleep = ms => new Promise(resolve => setTimeout(resolve, ms));

/** Returns the first result of `look` that is true. */
export async function until(look) {
    for (const deadline = Date.now() + PATIENCE_MS; Date.now() < deadline; await sleep(50)) {
        const result = await look();
        if (result) return result;
    }
    throw new Error(`waited without result for ${look}`);
}

export const deployment = (name, replicas, spec = {}) => ({
    apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name },
    spec: { replicas, selector: { matchLabels: { app: name } },
        template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: 'nginx' }], ...spec } } },
});

export async function startUi(words = ['--no-browser'], env = {}) {
    const child = spawn('troupectl', ['ui', ...words], { stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, ...env } });
    children.push(child);
    const [line] = await once(createInterface(child.stdout), 'line', { signal: AbortSignal.timeout(PATIENCE_MS) });
    const url = new URL(line.split(' ').at(-1));
    return { child, url, headers: { Authorization: `Bearer ${url.hash.split('=')[1]}` } };
}

/** `page.problems` collects the errors and warnings of the console. */
export async function openPage(url, options = {}) {
    browser ??= await createRequire(`${process.env.UI_TOOLS}/`)('playwright-core').chromium.launch({
        executablePath: execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim(),
        args: ['--disable-gpu', '--disable-quic'],
    });
    const page = await browser.newPage({ viewport: { width: 1340, height: 800 }, reducedMotion: 'reduce', ...options });
    page.setDefaultTimeout(PATIENCE_MS);
    page.problems = [];
    page.on('console', message => ['error', 'warning'].includes(message.type()) && page.problems.push(message.text()));
    page.on('pageerror', error => page.problems.push(error.stack));
    page.part = id => page.locator(`[data-id="${id}"]`);
    page.select = id => page.part(id).click({ position: { x: 14, y: 10 } });
    page.press = name => page.getByRole('button', { name, exact: true }).click();
    page.sees = (selector, hasText) => page.locator(selector, { hasText }).first().waitFor();
    page.leader = async () => (await page.locator('.summary', { hasText: ' leads' }).textContent()).split(' ')[0];
    await page.goto(String(url));
    return (lastPage = page);
}

/** Prints "ok WHAT" or "not ok WHAT". A failure leaves a screenshot in LOG_DIR. */
export async function check(what, steps) {
    try {
        await steps();
        console.log(`ok ${what}`);
    } catch (error) {
        console.log(`not ok ${what}\n${error.stack.replace(/^/gm, '# ')}`);
        if (process.env.LOG_DIR) await lastPage?.screenshot({ path: `${process.env.LOG_DIR}/${what.replace(/\W+/g, '-')}.png` }).catch(() => {});
    }
}

export async function finish() {
    await browser?.close();
    process.exit(0);
}
