<?xml version="1.0" encoding="utf-8"?>
<testsuites>
	<testcase name="lists" time="0.002766" classname="test"/>
	<testcase name="charges once" time="0.002856" classname="test" failure="Expected values to be strictly equal:2 !== 1">
		<failure type="testCodeFailure" message="Expected values to be strictly equal:2 !== 1">
[Error [ERR_TEST_FAILURE]: Expected values to be strictly equal:

2 !== 1
] {
  code: 'ERR_TEST_FAILURE',
  failureType: 'testCodeFailure',
  cause: AssertionError [ERR_ASSERTION]: Expected values to be strictly equal:
  
  2 !== 1
  
      at TestContext.&lt;anonymous> (/shop/node.js:3:37)
      at Test.runInAsyncScope (node:async_hooks:206:9)
      at Test.run (node:internal/test_runner/test:796:25)
      at Test.processPendingSubtests (node:internal/test_runner/test:526:18)
      at Test.postRun (node:internal/test_runner/test:889:19)
      at Test.run (node:internal/test_runner/test:835:12)
      at async Test.processPendingSubtests (node:internal/test_runner/test:526:7) {
    generatedMessage: true,
    code: 'ERR_ASSERTION',
    actual: 2,
    expected: 1,
    operator: 'strictEqual'
  }
}
		</failure>
	</testcase>
	<testcase name="waits" time="0.605724" classname="test" failure="test timed out after 600ms">
		<failure type="testTimeoutFailure" message="test timed out after 600ms">
[Error [ERR_TEST_FAILURE]: test timed out after 600ms] { code: 'ERR_TEST_FAILURE', failureType: 'testTimeoutFailure', cause: 'test timed out after 600ms' }
		</failure>
	</testcase>
	<!-- tests 3 -->
	<!-- suites 0 -->
	<!-- pass 1 -->
	<!-- fail 1 -->
	<!-- cancelled 1 -->
	<!-- skipped 0 -->
	<!-- todo 0 -->
	<!-- duration_ms 1230.215522 -->
</testsuites>
