package dev.pando.proof.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.history.JsonHistory.Call;
import dev.pando.proof.history.JsonHistory.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JsonHistoryTest {

    @Test
    void writesEachInvocationAndCompletionInTheOrderOfTheirTimes(@TempDir Path folder) throws IOException {
        JsonHistory history = new JsonHistory();
        history.add(new Call(2, "read", "a", null, 20, Outcome.OK, 7, 30));
        history.add(new Call(1, "add", "a", 7, 10, Outcome.INFO, null, 40));

        history.write(folder.resolve("history.jsonl"));

        assertThat(folder.resolve("history.jsonl")).hasContent("""
            {"index":0,"time":10,"process":1,"type":"invoke","f":"add","key":"a","value":7}
            {"index":1,"time":20,"process":2,"type":"invoke","f":"read","key":"a","value":null}
            {"index":2,"time":30,"process":2,"type":"ok","f":"read","key":"a","value":7}
            {"index":3,"time":40,"process":1,"type":"info","f":"add","key":"a","value":7}
            """);
    }
}
