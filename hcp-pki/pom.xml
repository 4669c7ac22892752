<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hcp</groupId>
    <artifactId>hcp-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>hcp-pki</artifactId>
  <description>Certificate authorities, leaf certificates, service-account keys and kubeconfigs of a tenant</description>

  <properties>
    <automatic.module.name>io.hcp.pki</automatic.module.name>
    <moditect.skip>false</moditect.skip>
    <!-- RSA keys take minutes without the optimizing compiler. -->
    <test.jvm.arguments>-XX:+UseSerialGC ${test.jvm.memory}</test.jvm.arguments>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.hcp</groupId>
      <artifactId>hcp-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
  </dependencies>
</project>
