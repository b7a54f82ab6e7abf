@import io.biplane.checker.history.Visible
@import java.util.List
@param List<JunitXml.Suite> suites
@param String type
@param String output
<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
  @for(var suite : suites)
  <testsuite name="${Visible.line(suite.name())}" tests="${suite.cases().size()}" failures="${suite.count(JunitXml.Ending.FAILURE)}" errors="${suite.count(JunitXml.Ending.ERROR)}" skipped="${suite.count(JunitXml.Ending.SKIPPED)}" time="${suite.seconds()}">
    @if(!suite.properties().isEmpty())
    <properties>
      @for(var property : suite.properties().entrySet())
      <property name="${property.getKey()}" value="${Visible.line(property.getValue())}"/>
      @endfor
    </properties>
    @endif
    @for(var one : suite.cases())
    <testcase classname="${Visible.line(one.group())}" name="${Visible.line(one.name())}" time="0">@if(one.ending() == JunitXml.Ending.FAILURE)
      <failure type="${type}" message="${one.message()}">${one.content()}</failure>
      @if(!output.isEmpty())<system-out>${output}</system-out>@endif
    @elseif(one.ending() == JunitXml.Ending.ERROR)
      <error type="biplane.Interrupted" message="${one.message()}"/>
    @elseif(one.ending() == JunitXml.Ending.SKIPPED)
      <skipped message="${one.message()}"/>
    @endif</testcase>
    @endfor
  </testsuite>
  @endfor
</testsuites>
