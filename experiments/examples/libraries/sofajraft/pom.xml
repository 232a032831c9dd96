<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>sofajraft-in-lockstep</artifactId>
  <version>1.0</version>
  <properties>
    <lockstep.version>0.1.0-SNAPSHOT</lockstep.version>
    <!-- The release that is tested: mvn "-Djraft.version=1.3.5" selects another one. -->
    <jraft.version>1.4.1</jraft.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <dependency>
      <groupId>com.alipay.sofa</groupId><artifactId>jraft-core</artifactId><version>${jraft.version}</version>
      <!-- The adapter replaces the log and the transport, so these are never loaded. Lockstep supplies ASM. -->
      <exclusions>
        <exclusion><groupId>org.rocksdb</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>net.java.dev.jna</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.ow2.asm</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.google.code.findbugs</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.alipay.sofa</groupId><artifactId>bolt</artifactId></exclusion>
        <exclusion><groupId>com.alipay.sofa</groupId><artifactId>hessian</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- Release 1.3.5 takes a random number from Netty, which it otherwise gets through Bolt. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-common</artifactId><version>4.1.42.Final</version></dependency>
    <!-- The lockstep command supplies this, so it is not copied with the other dependencies. -->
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
