<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>kafka-group</artifactId>
  <version>1.0</version>
  <properties>
    <lockstep.version>0.1.0-SNAPSHOT</lockstep.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Kafka's code is mostly cold, so the optimizing compiler costs more than it gains. -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</argLine>
  </properties>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.1.1</version></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>application</artifactId><version>${lockstep.version}</version></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>server</artifactId><version>${lockstep.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.lockstep</groupId><artifactId>property-tests</artifactId><version>${lockstep.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
    </plugins>
  </build>
</project>
