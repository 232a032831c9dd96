<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>scalecube-in-lockstep</artifactId>
  <version>1.0</version>
  <properties>
    <lockstep.version>0.1.0-SNAPSHOT</lockstep.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <dependency><groupId>io.scalecube</groupId><artifactId>scalecube-cluster</artifactId><version>2.7.10</version></dependency>
    <!-- The launcher provides Lockstep, so it is not copied to target/dependency. -->
    <dependency><groupId>dev.lockstep</groupId><artifactId>experiments</artifactId><version>${lockstep.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
    </plugins>
  </build>
</project>
