<?xml version="1.0" encoding="UTF-8" ?>
<testsuites name="vitest tests" tests="3" failures="2" errors="0" time="0.635348384">
    <testsuite name="b.vi.test.mjs" timestamp="2026-12-31T12:56:05.042Z" tests="3" failures="2" errors="0" skipped="0" time="0.635348384">
        <testcase classname="b.vi.test.mjs" name="shop &gt; lists" time="0.001011958">
        </testcase>
        <testcase classname="b.vi.test.mjs" name="shop &gt; charges once" time="0.015515315">
            <failure message="expected 2 to be 1 // Object.is equality" type="AssertionError">
AssertionError: expected 2 to be 1 // Object.is equality

- Expected
+ Received

- 1
+ 2

 ❯ b.vi.test.mjs:4:40
            </failure>
        </testcase>
        <testcase classname="b.vi.test.mjs" name="shop &gt; waits" time="0.610430171">
            <failure message="Test timed out in 600ms.
If this is a long-running test, pass a timeout value as the last argument or configure it globally with &quot;testTimeout&quot;." type="Error">
Error: Test timed out in 600ms.
If this is a long-running test, pass a timeout value as the last argument or configure it globally with &quot;testTimeout&quot;.
 ❯ b.vi.test.mjs:5:5
            </failure>
        </testcase>
    </testsuite>
</testsuites>
