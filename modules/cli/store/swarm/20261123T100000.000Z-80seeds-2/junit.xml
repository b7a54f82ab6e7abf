<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
  <testsuite name="swarm a" tests="80" failures="0" errors="0" skipped="80" time="0">
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
    <testcase classname="swarm.a" name="seed 2" time="0">
      <skipped message="vacuous"/>
    </testcase>
  </testsuite>
  <testsuite name="swarm floors" tests="1" failures="1" errors="0" skipped="0" time="0">
    <testcase classname="swarm.floors" name="runs" time="0">
      <failure type="biplane.Swarm" message="runs: none passed, and none failed">runs: none passed, and none failed</failure>
    </testcase>
  </testsuite>
</testsuites>
