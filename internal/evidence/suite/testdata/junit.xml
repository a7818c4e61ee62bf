<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="JUnit Jupiter" tests="2" skipped="0" failures="1" errors="0" time="0.159" timestamp="2026-12-31T12:56:23">
<properties>
"/>
</properties>
<testcase name="chargesOnce()" classname="ShopTest" time="0.007">
<failure message="expected: &lt;1&gt; but was: &lt;2&gt;" type="org.opentest4j.AssertionFailedError"><![CDATA[org.opentest4j.AssertionFailedError: expected: <1> but was: <2>
	at ShopTest.chargesOnce(ShopTest.java:4)
]]></failure>
<system-out><![CDATA[
unique-id: [engine:junit-jupiter]/[class:ShopTest]/[method:chargesOnce()]
display-name: chargesOnce()
]]></system-out>
</testcase>
<testcase name="lists()" classname="ShopTest" time="0.039">
<system-out><![CDATA[
unique-id: [engine:junit-jupiter]/[class:ShopTest]/[method:lists()]
display-name: lists()
]]></system-out>
</testcase>
<system-out><![CDATA[
unique-id: [engine:junit-jupiter]
display-name: JUnit Jupiter
]]></system-out>
</testsuite>
