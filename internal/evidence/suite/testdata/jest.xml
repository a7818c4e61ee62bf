<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="jest tests" tests="3" failures="2" errors="0" time="2.182">
  <testsuite name="shop" errors="0" failures="2" skipped="0" timestamp="2026-12-31T12:55:59" time="1.59" tests="3">
    <testcase classname="shop lists" name="shop lists" time="0.007">
    </testcase>
    <testcase classname="shop charges once" name="shop charges once" time="0.009">
      <failure>Error: expect(received).toBe(expected) // Object.is equality

Expected: 1
Received: 2
    at Object.toBe (/shop/a.jest.test.js:3:40)
    at new Promise (&lt;anonymous&gt;)
    at runTest (/shop/node_modules/jest-runner/build/index.js:315:7)</failure>
    </testcase>
    <testcase classname="shop waits" name="shop waits" time="0.607">
      <failure>Error: thrown: &quot;Exceeded timeout of 600 ms for a test.
Add a timeout value to this test to increase the timeout, if this is a long-running test. See https://jestjs.io/docs/api#testname-fn-timeout.&quot;
    at Array.map (&lt;anonymous&gt;)

[cause]: Error: thrown: &quot;Exceeded timeout of 600 ms for a test.
Add a timeout value to this test to increase the timeout, if this is a long-running test. See https://jestjs.io/docs/api#testname-fn-timeout.&quot;
    at it (/shop/a.jest.test.js:4:3)
    at Object.describe (/shop/a.jest.test.js:1:1)
    at runTest (/shop/node_modules/jest-runner/build/index.js:315:7)</failure>
    </testcase>
  </testsuite>
</testsuites>