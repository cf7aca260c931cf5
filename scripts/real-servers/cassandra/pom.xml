<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>quorate</groupId>
  <artifactId>real-cassandra</artifactId>
  <version>1</version>
  <!-- The server and the driver need separate class paths. install.ts sets their versions. -->
  <dependencies>
    <dependency>
      <groupId>org.apache.cassandra</groupId>
      <artifactId>${measured.artifact}</artifactId>
      <version>${measured.version}</version>
    </dependency>
  </dependencies>
</project>
