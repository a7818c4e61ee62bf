<testsuite name="Mocha Tests" tests="3" failures="0" errors="2" skipped="0" timestamp="Thu, 31 Dec 2026 12:56:07 GMT" time="0.615">
<testcase classname="shop" name="lists" file="/shop/mocha.js" time="0"/>
<testcase classname="shop" name="charges once" file="/shop/mocha.js" time="0.004"><failure>Expected values to be strictly equal:

2 !== 1


      + expected - actual

      -2
      +1
      
AssertionError [ERR_ASSERTION]: Expected values to be strictly equal:

2 !== 1

    at process.processImmediate (node:internal/timers:483:21)</failure></testcase>
<testcase classname="shop" name="waits" file="/shop/mocha.js" time="0.605"><failure>Timeout of 600ms exceeded. For async tests and hooks, ensure &#x22;done()&#x22; is called; if returning a Promise, ensure it resolves. (/shop/mocha.js)
    at listOnTimeout (node:internal/timers:581:17)
    at process.processTimers (node:internal/timers:519:7)</failure></testcase>
</testsuite>
