<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>consumer</groupId><artifactId>consumer</artifactId><version>1</version></parent>
  <artifactId>shaded</artifactId>

  <dependencies>
    <dependency><groupId>dev.pando</groupId><artifactId>pando-entities</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The jar is not multi-release, as by default. -->
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <configuration>
          <transformers>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
          </transformers>
        </configuration>
        <executions><execution><goals><goal>shade</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
