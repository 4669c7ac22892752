<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hcp</groupId>
    <artifactId>hcp-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>hcp-operator</artifactId>
  <description>The operator: maintains the tenants of all labelled namespaces of a cluster</description>

  <properties>
    <automatic.module.name>io.hcp.operator</automatic.module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-datastore-etcd</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-datastore-postgresql</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-datastore-s3</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-micrometer</artifactId>
    </dependency>
    <!-- The image has the command line tool too. -->
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-cli</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- "examples/run operator-image" sets the properties. -->
    <profile>
      <id>image</id>
      <build>
        <plugins>
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
            <version>3.5.2</version>
            <configuration>
              <container>
                <format>OCI</format>
                <user>65532:65532</user>
                <entrypoint>/usr/local/bin/hcp-operator</entrypoint>
              </container>
              <extraDirectories>
                <permissions>
                  <permission>
                    <file>/usr/local/bin/*</file>
                    <mode>755</mode>
                  </permission>
                </permissions>
              </extraDirectories>
            </configuration>
            <executions>
              <execution>
                <phase>package</phase>
                <goals>
                  <goal>${image.goal}</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
