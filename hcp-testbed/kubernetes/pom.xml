<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hcp</groupId>
    <artifactId>hcp-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>hcp-kubernetes-tests</artifactId>
  <description>The tests of the Kubernetes backend that need the in-memory cluster or real components. Not published.</description>

  <properties>
    <automatic.module.name>io.hcp.kubernetes.tests</automatic.module.name>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-testbed</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-testbed</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>@{argLine} ${test.jvm.arguments}</argLine>
          <!-- Much of the time a test waits for a program to start. -->
          <forkCount>4</forkCount>
          <!-- Data directories do not know the ports of each other's stopped components. -->
          <environmentVariables>
            <HCP_PORT_RANGE>1${surefire.forkNumber}000-1${surefire.forkNumber}999</HCP_PORT_RANGE>
          </environmentVariables>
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
    </plugins>
  </build>
</project>
