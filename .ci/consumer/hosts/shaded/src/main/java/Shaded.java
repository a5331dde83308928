import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Pando;
import dev.pando.core.Step;
import java.net.InetAddress;
import java.nio.file.Path;

/// In one jar with Pando, the application resolves names, and its entity answers.
class Shaded {
    record Counter(String id) implements Entity<Counter.Add, Long> {
        record Add(long n) implements Ask<Counter, Long> {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Add add, Long sum) {
            return Step.reply(add, sum + add.n(), sum + add.n());
        }
    }

    void main() throws Exception {
        if (!InetAddress.getByName("localhost").isLoopbackAddress()) {
            throw new IllegalStateException("localhost has another address");
        }
        try (Pando pando = Pando.start(Path.of("counters"), Counter.class)) {
            if (pando.call(new Counter("ada"), new Counter.Add(1)) != 1) {
                throw new IllegalStateException("the counter has a wrong sum");
            }
        }
    }
}
