import dev.pando.sql.TokenFence;

class Main {

    static void main() {
        IO.println("sql: "
                + TokenFence.in("fence").createTable().lines().findFirst().orElseThrow());
    }
}
