package dev.pando.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.Outbox;
import dev.pando.Pando;
import dev.pando.SqlWork;
import dev.pando.core.Self;
import dev.pando.spring.test.AutoConfigurePandoDatabase;
import dev.pando.spring.test.PandoTest;
import dev.pando.tools.Poll;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Writes and the outbox without JPA, on SQLite.
@PandoTest
@AutoConfigurePandoDatabase
@DirtiesContext
@Tag("slow")
final class JdbcTransactionsTest {

    @Autowired
    Pando pando;

    @Autowired
    Outbox outbox;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    PlatformTransactionManager manager;

    private final Journal journal = Journal.fresh();

    @Test
    void aWriteRollsBackWhatItsInnerTransactionsHaveDone() {
        journal.write(pando, _ -> {
            in(Propagation.MANDATORY).executeWithoutResult(_ -> insert());
            in(Propagation.NESTED).executeWithoutResult(nested -> {
                insert();
                nested.setRollbackOnly();
            });
        });
        assertThatThrownBy(() -> journal.write(pando, _ -> {
                    in(Propagation.REQUIRED).executeWithoutResult(_ -> insert());
                    in(Propagation.REQUIRED).executeWithoutResult(inner -> inner.setRollbackOnly());
                }))
                .hasMessageContaining("rollback-only");

        assertThat(rows()).isOne();
        assertThat(journal.notes(pando)).containsExactly("written");
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUIRES_NEW", "NOT_SUPPORTED"})
    void aWriteCannotBeSuspended(Propagation propagation) {
        assertThatThrownBy(() -> journal.write(pando, _ -> in(propagation).executeWithoutResult(_ -> insert())))
                .hasMessageContainingAll(journal.id(), propagation.name());
    }

    @Test
    void theOutboxKeepsTheOrderOfACommittedTransaction() {
        List<String> notes = IntStream.range(0, 20).mapToObj(String::valueOf).toList();

        in(Propagation.REQUIRED).executeWithoutResult(transaction -> {
            send("rolled back");
            transaction.setRollbackOnly();
        });
        in(Propagation.REQUIRED).executeWithoutResult(_ -> notes.forEach(this::send));

        Poll.untilEqual("the notes", notes, () -> journal.notes(pando));
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    }

    @Test
    void aWriteReportsToItsEntityThroughAnOutboxOnlyIfItCommits() {
        SqlWork bean = _ -> send("bean");
        SqlWork plain = connection -> Pando.current().outbox(connection).send(journal, new Journal.Note("plain"));
        SqlWork refused = _ -> {
            throw new IllegalStateException("refused");
        };

        assertThatThrownBy(() -> journal.write(pando, bean, plain, refused)).hasMessageContaining("refused");
        journal.write(pando, bean, plain);

        Poll.untilEqual(
                "the notes",
                List.of("bean", "plain", "written"),
                () -> journal.notes(pando).stream().sorted().toList());
    }

    @Test
    void theOutboxRefusesToWorkWithoutATransactionThatWrites() {
        assertThatThrownBy(() -> send("alone")).hasMessageContaining("@Transactional");
        for (TransactionTemplate scope : List.of(in(Propagation.SUPPORTS), readOnly())) {
            scope.executeWithoutResult(_ -> {
                assertThat(rows()).isZero();
                assertThatThrownBy(() -> send("alone")).isInstanceOf(IllegalTransactionStateException.class);
            });
        }
    }

    @Test
    void aWriteFindsTheEventPublisherAsInjectionDoes(@Autowired ApplicationEventPublisher injected) {
        journal.write(
                pando,
                _ -> assertThat(Self.resource(ApplicationEventPublisher.class)).isSameAs(injected));
    }

    @Test
    void aCallUnderTheWriteLockNamesTheOutbox() {
        in(Propagation.REQUIRED).executeWithoutResult(_ -> {
            assertThat(rows()).isZero();
            assertThatThrownBy(() -> journal.write(pando)).hasMessageContaining("outbox");
        });
        readOnly().executeWithoutResult(_ -> {
            assertThat(rows()).isZero();
            journal.write(pando);
        });

        assertThat(journal.notes(pando)).containsExactly("written");
    }

    private void send(String note) {
        outbox.send(journal, new Journal.Note(note));
    }

    private void insert() {
        jdbc.sql("insert into report values (0, ?)").param(journal.id()).update();
    }

    private long rows() {
        return jdbc.sql("select count(*) from report where node = ?")
                .param(journal.id())
                .query(Long.class)
                .single();
    }

    private TransactionTemplate in(Propagation propagation) {
        var template = new TransactionTemplate(manager);
        template.setPropagationBehavior(propagation.value());
        return template;
    }

    private TransactionTemplate readOnly() {
        TransactionTemplate template = in(Propagation.REQUIRED);
        template.setReadOnly(true);
        return template;
    }
}
