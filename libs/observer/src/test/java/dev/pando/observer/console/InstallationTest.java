package dev.pando.observer.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InstallationTest {

    @Test
    void theBuildIsTheVersionOfTheMainJar(@TempDir Path folder) throws IOException {
        Path jar = folder.resolve("my shop.jar");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, "1.4.2");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();

        assertThat(Installation.build(jar + " --port 80", jar.toString())).contains("1.4.2");
    }

    @Test
    void theBuildIsTheVersionOfTheMainClass() {
        assertThat(Installation.build(Test.class.getName() + " --port 80", "a.jar:b.jar"))
                .contains(Test.class.getPackage().getImplementationVersion());
    }

    @Test
    void thereIsNoBuildWithoutAManifest() {
        assertThat(Installation.build("", "")).isEmpty();
        assertThat(Installation.build("gone.jar", "gone.jar")).isEmpty();
        assertThat(Installation.build(InstallationTest.class.getName(), "")).isEmpty();
    }
}
