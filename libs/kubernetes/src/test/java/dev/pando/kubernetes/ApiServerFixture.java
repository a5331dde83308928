package dev.pando.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// One API server for the tests of a class, which is empty before each test.
abstract class ApiServerFixture {

    @AutoClose
    static ApiServer server;

    @TempDir
    Path folder;

    @AutoClose
    Seats seats;

    @BeforeAll
    static void startServer() {
        server = ApiServer.http();
    }

    @BeforeEach
    void open() throws IOException {
        server.reset();
        seats = new Seats(folder);
    }
}
