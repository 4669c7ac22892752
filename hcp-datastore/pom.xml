<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.hcp</groupId>
    <artifactId>hcp-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>hcp-datastore</artifactId>
  <packaging>pom</packaging>
  <description>Ways to datastores, each an artifact of its own, so that nobody inherits the dependencies of another one</description>

  <modules>
    <module>etcd</module>
    <module>postgresql</module>
    <module>s3</module>
  </modules>
</project>
