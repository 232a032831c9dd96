<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>primary-backup</artifactId>
  <version>1.0</version>
  <properties>
    <lockstep.version>0.1.0-SNAPSHOT</lockstep.version>
    <maven.compiler.release>25</maven.compiler.release>
    <exec.mainClass>org.example.primarybackup.Main</exec.mainClass>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Short tests end before the optimizing compiler pays off. For long ones, enable it with "-Dtest.jvmOptions=" -->
    <test.jvmOptions>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</test.jvmOptions>
    <!-- A property instead of Surefire configuration, so that JaCoCo can add its agent to it. -->
    <argLine>${test.jvmOptions}</argLine>
  </properties>
  <dependencies>
    <dependency><groupId>dev.lockstep</groupId><artifactId>property-tests</artifactId><version>${lockstep.version}</version></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>1.9.3</version><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
    </plugins>
  </build>
</project>
