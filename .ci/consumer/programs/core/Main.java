import dev.pando.core.*;

class Main {

    record Counter() implements GenServer<Counter.Next, Integer> {

        record Next() implements Call<Integer> {}

        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Next next, Integer count) {
            return Step.reply(next, count + 1, count + 1);
        }
    }

    static void main() {
        Node node = Node.start("alpha");
        Name counter = new Name("counter");
        ProcessBody work = () -> {
            IO.println("core: counted to " + Self.call(counter, new Counter.Next()));
            Application.stop(node);
        };
        Supervisor tree = Supervisor.of(
                Strategy.REST_FOR_ONE,
                ChildSpec.of("counter", new Counter()).name(counter),
                ChildSpec.of("work", work).restart(Restart.TRANSIENT));
        System.exit(Application.of(node, tree).run());
    }
}
