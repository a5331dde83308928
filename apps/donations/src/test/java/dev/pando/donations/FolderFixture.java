package dev.pando.donations;

import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.BeforeProperty;
import org.junit.jupiter.api.io.TempDir;

/// A temporary folder for each test and each property. jqwik ignores [TempDir].
public abstract class FolderFixture {

    @TempDir
    protected Path folder;

    @SuppressWarnings("NullAway.Init") // set before each property
    private TemporaryFolder ofProperty;

    @BeforeProperty
    protected void createFolder() throws IOException {
        ofProperty = TemporaryFolder.create("property");
        folder = ofProperty.path();
    }

    @AfterProperty
    protected void deleteFolder() {
        ofProperty.close();
    }
}
