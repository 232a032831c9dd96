<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>ratis-in-lockstep</artifactId>
  <version>1.0</version>
  <properties>
    <lockstep.version>0.1.0-SNAPSHOT</lockstep.version>
    <!-- The release under test. mvn "-Dratis.version=..." selects 2.5.1 or 3.0.0. -->
    <ratis.version>3.2.2</ratis.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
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
  <profiles>
    <profile>
      <!-- Since 3.0.0, the metrics implementation is a separate artifact. -->
      <id>separate-metrics</id>
      <activation><property><name>ratis.version</name><value>!2.5.1</value></property></activation>
      <dependencies>
        <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
