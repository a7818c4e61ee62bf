// A reporter that Playwright loads beside those of the user. It writes JUnit XML, runs only the test $WHITEWATER_TEST if that is set, and
// keeps parallel copies out of each other's test-results. Playwright has a variable only for one further reporter, so this one does it all.
const { randomUUID } = require("node:crypto");
const fs = require("node:fs");
const path = require("node:path");
const { stripVTControlCharacters } = require("node:util");

/**
 * @typedef {{message?: string, value?: string, snippet?: string}} TestError
 * @typedef {{status: string, duration: number, errors: TestError[]}} Result
 * @typedef {{titlePath(): string[], outcome(): string, expectedStatus: string, results: Result[]}} Test
 * @typedef {{name: string, outputDir: string, dependencies: string[], teardown?: string}} Project
 * @typedef {{title: string, suites: Suite[], allTests(): Test[]}} Suite
 * @typedef {{projects: Project[], shard: object | null}} Config
 * @typedef {{exclude(test: Test): void, skipSharding(): void}} TestRun
 */

/** @param {Test} test */
const nameOf = (test) => test.titlePath().slice(3).join(" › "); // after the root, the project and the file

/** @param {Test} test */
function isChosen(test) {
  const withProject = `[${test.titlePath()[1]}] ${nameOf(test)}`; // the user's own report may have that form
  return [nameOf(test), withProject].some((name) => name.trim() === process.env.WHITEWATER_TEST);
}

/** @param {string} text */
const escaped = (text) => stripVTControlCharacters(text).replace(/[&<>"]/g, (mark) => `&#${mark.charCodeAt(0)};`);

/** @param {TestError} error */
const textOf = (error) => stripVTControlCharacters(error.message ?? error.value ?? "");

/** Has the message of Playwright's own report. @param {Result} result */
function failureOf(result) {
  const first = result.errors.map(textOf)[0] ?? "Expected to fail, but passed.";
  const message = first.replace(/^\w+: /, "").split("\n")[0].trim();
  const details = result.errors.map((error) => `${textOf(error)}\n\n${error.snippet ?? ""}`).join("\n\n");
  return `<failure message="${escaped(message)}">${escaped(details)}</failure>`;
}

/** A failure counts even if a retry has passed. @param {Test} test */
function caseOf(test) {
  const failed = test.results.find((result) => ![test.expectedStatus, "skipped", "interrupted"].includes(result.status));
  const seconds = ((failed ?? test.results[0])?.duration ?? 0) / 1000;
  let content = "";
  if (failed) {
    content = failureOf(failed);
  } else if (test.outcome() === "skipped") {
    content = "<skipped/>";
  }
  return `<testcase name="${escaped(nameOf(test))}" classname="${escaped(test.titlePath()[2])}" time="${seconds}">${content}</testcase>\n`;
}

module.exports = class {
  /** @type {Test[]} */
  tests = [];

  version() {
    return "v2"; // only such a reporter sees the configuration before Playwright empties test-results
  }

  printsToStdio() {
    return false;
  }

  /** Does what --output does. Workers load the configuration anew, and get only the options of the command line. @param {Config} config */
  onConfigure(config) {
    const folder = process.env.WHITEWATER_PLAYWRIGHT_OUTPUT;
    const work = process.env.WHITEWATER_WORK + path.sep;
    const options = Object.getOwnPropertySymbols(config).map((key) => Reflect.get(config, key)?.configCLIOverrides).find(Boolean);
    if (!folder || !options || config.projects.every((project) => (project.outputDir + path.sep).startsWith(work))) {
      return;
    }
    options.outputDir = folder;
    for (const project of config.projects) {
      project.outputDir = folder;
    }
  }

  /** Setup and teardown projects always run in full, but only for a test that needs them. @param {{config: Config, suite: Suite, testRun: TestRun}} run */
  preprocess({ config, suite, testRun }) {
    if (!suite.allTests().some(isChosen)) {
      return;
    }
    const running = config.projects.filter((project) => suite.suites.some((one) => one.title === project.name));
    const fixtures = running.flatMap((project) => [...project.dependencies, project.teardown]);
    const projects = suite.suites.filter((one) => !fixtures.includes(one.title)).map((one) => one.allTests());
    const chosen = projects.flat().filter(isChosen);
    const kept = chosen.length > 0 ? chosen : projects.map((tests) => tests[0]);
    for (const test of projects.flat().filter((one) => !kept.includes(one))) {
      testRun.exclude(test);
    }
    if (config.shard) {
      testRun.skipSharding();
    }
  }

  /** Old releases pass the configuration first. @param {Suite[]} given */
  onBegin(...given) {
    this.tests = given[given.length - 1].allTests();
  }

  onEnd() {
    if (this.tests.every((test) => test.results.length === 0)) {
      return; // as under --list
    }
    const file = `${process.env.WHITEWATER_PLAYWRIGHT_REPORT}${Date.now()}-${randomUUID()}.xml`;
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, `<testsuite name="playwright">\n${this.tests.map(caseOf).join("")}</testsuite>\n`);
  }
};
