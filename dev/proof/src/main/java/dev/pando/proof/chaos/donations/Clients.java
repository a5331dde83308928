package dev.pando.proof.chaos.donations;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.pando.cli.Json;
import dev.pando.proof.chaos.testbed.Testbed;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/// Writes into the books what the clients tell, and lets others read them meanwhile.
final class Clients {

    private final ObjectMapper mapper = Json.mapper();
    private final Books books;

    Clients(Books books) {
        this.books = books;
    }

    void hear(String line) {
        try {
            ClientLine told = mapper.readValue(line, ClientLine.class);
            synchronized (books) {
                switch (told) {
                    case ClientLine.Tried tried -> books.note(tried);
                    case ClientLine.Totals totals -> books.note(totals);
                }
                books.notifyAll();
            }
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the clients said what cannot be read: " + line, e);
        }
    }

    <T> T read(Function<Books, T> reader) {
        synchronized (books) {
            return reader.apply(books);
        }
    }

    /// Waits until the books say something.
    ///
    /// @return `false` when the time is up
    boolean await(Predicate<Books> holds, long seconds) throws InterruptedException {
        long until = System.nanoTime() + Testbed.seconds(seconds);
        synchronized (books) {
            while (!holds.test(books)) {
                long left = until - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                books.wait(TimeUnit.NANOSECONDS.toMillis(left) + 1);
            }
            return true;
        }
    }
}
