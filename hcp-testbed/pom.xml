<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hcp</groupId>
    <artifactId>hcp-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>hcp-testbed</artifactId>
  <description>An imagined machine and contract suites for tests, real components, and the proofs of what this library promises</description>

  <properties>
    <!-- "examples/run proof slow-tests" runs these. -->
    <test.excluded>slow</test.excluded>
    <automatic.module.name>io.hcp.testbed</automatic.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-fake</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-engine</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-datastore-etcd</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-datastore-postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-datastore-s3</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-micrometer</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-operator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- What the published contract suites and the extension are written with. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-params</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The longest classes, those of the simulation, must not start last. -->
          <runOrder>reversealphabetical</runOrder>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>@{argLine} ${test.jvm.arguments}</argLine>
          <!-- Much of the time a test waits for a program to start. -->
          <forkCount>4</forkCount>
          <!-- Data directories do not know the ports of each other's stopped components. -->
          <environmentVariables>
            <HCP_PORT_RANGE>2${surefire.forkNumber}000-2${surefire.forkNumber}999</HCP_PORT_RANGE>
          </environmentVariables>
          <excludedGroups>${test.excluded}</excludedGroups>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- What examples/run puts on the class path. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>process-test-classes</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>test</includeScope>
              <outputFile>${project.build.directory}/classpath.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
