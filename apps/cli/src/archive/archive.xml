<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
    <format>zip</format>
  </formats>
  <baseDirectory>pando-${project.version}</baseDirectory>

  <!-- Modes are stated, since those of the checkout depend on who made it. -->
  <fileSets>
    <fileSet>
      <directory>src/archive/bin</directory>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../../build</directory>
      <outputDirectory>lib</outputDirectory>
      <includes>
        <include>launch</include>
        <include>find-jdk</include>
      </includes>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../../examples</directory>
      <outputDirectory>examples</outputDirectory>
      <excludes>
        <exclude>*/target/**</exclude>
        <exclude>auction/auction.db*</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <!-- Of the libraries whose jars do not have the text of theirs, and that are not under Apache's, as Pando is. -->
      <directory>src/archive/licences</directory>
      <outputDirectory>licences</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/archive</directory>
      <outputDirectory>/</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
  <files>
    <file>
      <source>${project.basedir}/../../pando.cmd</source>
      <outputDirectory>bin</outputDirectory>
      <lineEnding>dos</lineEnding>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>${project.basedir}/../../LICENSE</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>src/archive/README.md</source>
      <filtered>true</filtered>
      <fileMode>0644</fileMode>
    </file>
  </files>

  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
      <!-- Pando asks for pods and endpoint slices alone; `.ci/package/check` does so with what is left. -->
      <excludes>
        <exclude>io.fabric8:kubernetes-model-admissionregistration</exclude>
        <exclude>io.fabric8:kubernetes-model-apiextensions</exclude>
        <exclude>io.fabric8:kubernetes-model-coordination</exclude>
        <exclude>io.fabric8:kubernetes-model-events</exclude>
        <exclude>io.fabric8:kubernetes-model-flowcontrol</exclude>
        <exclude>io.fabric8:kubernetes-model-gatewayapi</exclude>
        <exclude>io.fabric8:kubernetes-model-metrics</exclude>
        <exclude>io.fabric8:kubernetes-model-networking</exclude>
        <exclude>io.fabric8:kubernetes-model-node</exclude>
        <exclude>io.fabric8:kubernetes-model-policy</exclude>
        <exclude>io.fabric8:kubernetes-model-rbac</exclude>
        <exclude>io.fabric8:kubernetes-model-resource</exclude>
        <exclude>io.fabric8:kubernetes-model-scheduling</exclude>
        <exclude>io.fabric8:kubernetes-model-storageclass</exclude>
        <!-- Meters are served as text, not as protocol buffers. -->
        <exclude>io.prometheus:prometheus-metrics-exposition-formats</exclude>
        <!-- Annotations for a compiler. -->
        <exclude>org.checkerframework:checker-qual</exclude>
      </excludes>
    </dependencySet>
  </dependencySets>
</assembly>
