/** Finds and starts the system's Firefox and WebKit, each behind its WebDriver server. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { freePort } from '../server-process';

export type BrowserName = 'Firefox' | 'WebKit';

export class MissingProgram extends Error {}

const WINDOWS = process.platform === 'win32';

/** geckodriver's defaults switch off most background requests. Without DNS, no other one can leave the machine. */
const FIREFOX_PREFERENCES = {
  'network.dns.disabled': true,
  'network.proxy.type': 0,
  'network.trr.mode': 5,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'app.normandy.enabled': false,
  'browser.newtabpage.enabled': false,
  'browser.region.update.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.usage.uploadEnabled': false,
  'dom.push.connection.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'toolkit.telemetry.server': '',
  // Spare processes only cost time here.
  'dom.ipc.processPrelaunch.enabled': false,
};

/** No GPU, accessibility bus, proxy or desktop settings. MiniBrowser makes no requests of its own. */
const WEBKIT_ENVIRONMENT = {
  GDK_BACKEND: 'x11',
  WEBKIT_DISABLE_COMPOSITING_MODE: '1',
  NO_AT_BRIDGE: '1',
  GTK_A11Y: 'none',
  GIO_USE_PROXY_RESOLVER: 'dummy',
  GSETTINGS_BACKEND: 'memory',
};

const onPath = (name: string): string[] =>
  (process.env['PATH'] ?? '').split(delimiter).map((folder) => join(folder, WINDOWS ? `${name}.exe` : name));

function firstOf(paths: readonly string[], name: string, advice: string): string {
  const found = paths.find((path) => existsSync(path));
  if (!found) throw new MissingProgram(`${name} was not found. ${advice}`);
  return found;
}

function findFirefox(): { firefox: string; driver: string } {
  const named = process.env['GECKODRIVER'];
  const elsewhere = [
    '/Applications/Firefox.app/Contents/MacOS/firefox',
    'C:/Program Files/Mozilla Firefox/firefox.exe',
  ];
  return {
    firefox: firstOf(
      [...onPath('firefox-esr'), ...onPath('firefox'), ...elsewhere],
      'Firefox',
      'On Debian, install the package firefox-esr.',
    ),
    driver: firstOf(
      named ? [named] : onPath('geckodriver'),
      named ?? 'geckodriver',
      'Put geckodriver on the PATH, or set GECKODRIVER to its path.',
    ),
  };
}

function findWebKit(): { driver: string; xvfb: string; browser: string } {
  const advice = 'It needs Linux. On Debian, install the packages webkit2gtk-driver and xvfb.';
  const driver = firstOf(onPath('WebKitWebDriver'), 'WebKitWebDriver', advice);
  const folders = ['/usr/libexec', '/usr/lib', ...readdirSync('/usr/lib').map((name) => join('/usr/lib', name))];
  const browsers = ['webkit2gtk-4.1', 'webkitgtk-6.0', 'webkit2gtk-4.0'].flatMap((version) =>
    folders.map((folder) => join(folder, version, 'MiniBrowser')),
  );
  return {
    driver,
    xvfb: firstOf(onPath('Xvfb'), 'Xvfb', advice),
    browser: firstOf(browsers, "WebKit's MiniBrowser", advice),
  };
}

/** The processes of one browser, with a temporary home folder. */
export class Programs {
  /** All that they have printed. */
  output = '';
  private readonly children: ChildProcess[] = [];
  private readonly home = mkdtempSync(join(tmpdir(), 'raft-tour-'));

  /** Starts the WebDriver server. Returns its address, and the capabilities that open the browser with `args`. */
  async startDriver(name: BrowserName, args: readonly string[]): Promise<{ url: string; capabilities: object }> {
    if (name === 'Firefox') {
      const { firefox, driver } = findFirefox();
      const port = await freePort();
      const driverArgs = ['--host=127.0.0.1', `--port=${port}`, '--websocket-port=0', `--profile-root=${this.home}`];
      this.start(driver, driverArgs, { MOZ_CRASHREPORTER_DISABLE: '1', MOZ_REMOTE_SETTINGS_DEVTOOLS: '1' });
      const options = { binary: firefox, args: ['-headless', ...args], prefs: FIREFOX_PREFERENCES };
      return { url: `http://127.0.0.1:${port}`, capabilities: { 'moz:firefoxOptions': options } };
    }
    const { driver, xvfb, browser } = findWebKit();
    const display = await this.startDisplay(xvfb);
    const port = await freePort();
    this.start(driver, ['--host=127.0.0.1', `--port=${port}`], { ...WEBKIT_ENVIRONMENT, DISPLAY: display });
    const options = { binary: browser, args: ['--automation', ...args] };
    return { url: `http://127.0.0.1:${port}`, capabilities: { 'webkitgtk:browserOptions': options } };
  }

  async stop(): Promise<void> {
    for (const child of this.children.splice(0).reverse()) {
      if (!child.pid || child.exitCode !== null || child.signalCode !== null) continue;
      const exited = once(child, 'exit');
      if (WINDOWS) spawn('taskkill', ['/pid', String(child.pid), '/t', '/f']);
      else process.kill(-child.pid);
      await exited;
    }
    rmSync(this.home, { recursive: true, force: true, maxRetries: 10 });
  }

  /** Xvfb prints the number of a free display once it accepts connections. */
  private startDisplay(xvfb: string): Promise<string> {
    const child = this.start(xvfb, ['-displayfd', '1', '-screen', '0', '1400x1000x24', '-nolisten', 'tcp'], {});
    let printed = '';
    return new Promise((resolve, reject) => {
      child.stdout?.on('data', (data) => (printed += data).endsWith('\n') && resolve(`:${printed.trim()}`));
      child.on('close', () => reject(new Error(`Xvfb has ended:\n${this.output}`)));
    });
  }

  private start(program: string, args: readonly string[], variables: Record<string, string>): ChildProcess {
    const { home } = this;
    const folders = { HOME: home, XDG_CACHE_HOME: home, XDG_CONFIG_HOME: home, XDG_DATA_HOME: home };
    // Its own process group lets `stop` end the browser's processes too.
    const child = spawn(program, args, { env: { ...process.env, ...folders, ...variables }, detached: !WINDOWS });
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (this.output += data));
    child.on('error', (error) => (this.output += `${error.message}\n`));
    this.children.push(child);
    return child;
  }
}
