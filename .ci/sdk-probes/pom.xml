<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>quorate</groupId>
  <artifactId>sdk-probe</artifactId>
  <version>1</version>
  <!-- .ci/install-programs sets the version. -->
  <dependencies>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>dynamodb</artifactId>
      <version>${sdk.version}</version>
    </dependency>
  </dependencies>
</project>
