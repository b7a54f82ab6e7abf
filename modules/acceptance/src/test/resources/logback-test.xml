<configuration>
  <!-- Nodes die here by the hundred, as they are meant to; what a run has to say stands in its result. -->
  <root level="OFF"/>
</configuration>
