package dev.pando.entities.internal.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Action;
import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Step;
import dev.pando.core.internal.manifest.Manifest;
import dev.pando.core.internal.manifest.ManifestText;
import dev.pando.core.internal.manifest.Section;
import dev.pando.core.internal.schema.Declaration;
import dev.pando.core.internal.schema.TypeRef;
import dev.pando.core.wire.RemovedFields;
import dev.pando.core.wire.StateMigration;
import dev.pando.core.wire.WireDefault;
import dev.pando.core.wire.WireName;
import dev.pando.entities.internal.base.Kinds;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class ManifestTextTest {

    enum Tier {
        GOLD,
        BASIC
    }

    record Account(Tier tier, long number) implements Entity<Account.Add, Account.State> {
        record State(@WireDefault("a b") String note, Map<UUID, List<LocalDate>> days, Optional<Pid> owner) {}

        @RemovedFields("fax")
        record Add(@WireName("n") Long cents) implements Ask<Account, BigDecimal> {}

        record Mail(byte flags) implements Action {
            @Override
            public void run(String id) {}
        }

        @Override
        public List<StateMigration<State>> migrations() {
            return List.of(StateMigration.fromList(Tier.class, _ -> init()));
        }

        @Override
        public State init() {
            return new State("", Map.of(), Optional.empty());
        }

        @Override
        public Step<State> handle(Add add, State state) {
            return Step.noReply(state);
        }
    }

    private static final String TEXT = """
        format 1

        entity Account ManifestTextTest$Account
          id tier enum BASIC GOLD
          id number long
          state [Account$State]
          request [Account$Add] BigDecimal
          job [Account$Mail] void
          record Account$Add
            field n long
            removed fax
          record Account$Mail
            field flags byte
          record Account$State
            field days Map<UUID,List<[LocalDate]>>
            field note String = a%0020b
            field owner Optional<[Pid]>
          value LocalDate
          value Pid
          state-migration List<[ManifestTextTest$Tier]>
            enum ManifestTextTest$Tier BASIC GOLD
        """;

    /// Another text or hash would make each application a new build when it upgrades Pando.
    @Test
    void theTextAndTheHashOfABuildAreAStoredFormat() {
        var kinds = new Kinds(Account.class, List.of());
        try (Node node = Node.start("test", kinds.protocols())) {
            Manifest manifest = new Manifests(node.codec(), kinds).ofGroup(false);

            assertThat(ManifestText.write(manifest)).isEqualTo(TEXT);
            assertThat(ManifestText.read(TEXT)).isEqualTo(manifest);
            assertThat(manifest.hash()).isEqualTo("600a1423c67d2dce");
        }
    }

    @Property(seed = "1", tries = 300)
    @Tag("slow")
    void anyNameSurvives(@ForAll String name, @ForAll String member) {
        var type = new TypeRef.Named(List.of(name));
        var record = new Declaration.Fields(
                List.of(new Declaration.Field(member, type, Optional.of(member))), List.of(name), false);
        var section = new Section(
                Section.Owner.REGIONAL_ENTITY,
                name,
                member,
                List.of(new Section.IdComponent(name, "enum", List.of(member))),
                Optional.of(type),
                List.of(),
                new TreeMap<>(Map.of(name, record)),
                List.of(),
                List.of());
        var manifest = new Manifest(new TreeMap<>(Map.of(name, section)), new TreeSet<>(List.of(member)));

        assertThat(ManifestText.read(new String(ManifestText.write(manifest).getBytes(UTF_8), UTF_8)))
                .isEqualTo(manifest);
    }

    @Property(seed = "1")
    @Tag("slow")
    void damagedTextIsComparableOrRefusedWithItsLine(
            @ForAll @IntRange(max = 10_000) int position,
            @ForAll @IntRange(max = 30) int removed,
            @ForAll @IntRange(max = 127) int inserted) {
        int start = position % TEXT.length();
        String damaged = new StringBuilder(TEXT)
                .replace(start, start + removed, Character.toString(inserted))
                .toString();
        Manifest parsed;
        try {
            parsed = ManifestText.read(damaged);
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageStartingWith("line ");
            return;
        }
        BuildLog builds = new BuildLog().followedBy(parsed).followedBy(ManifestText.read(TEXT));
        assertThat(builds.builds().getFirst().manifest()).isEqualTo(parsed);
        assertThat(builds.unverifiedChanges(builds.builds().getLast()))
                .noneMatch(change -> change.remedy().isBlank());
    }
}
