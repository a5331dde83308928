package dev.pando.donations.service;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.donations.Ledger;
import io.helidon.webserver.http.ServerRequest;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes files of donations, and tells how far their import has come.
final class ImportsApi {

    private static final Logger log = LoggerFactory.getLogger(DonationService.class);
    private static final int ACCEPTED = 202;

    private final Node node;
    private final Ledger ledger;
    private final Imports imports;
    private final ServiceLimits limits;

    ImportsApi(Node node, Ledger ledger, Imports imports, ServiceLimits limits) {
        this.node = node;
        this.ledger = ledger;
        this.imports = imports;
        this.limits = limits;
    }

    List<Operation> operations() {
        return List.of(
                Operation.post("/imports", Role.ADMIN, limits.importBytes(), this::post),
                Operation.get("/imports/{id}", Role.ADMIN, this::find));
    }

    private Reply post(ServerRequest request) throws IOException {
        ImportQuery query = ImportQuery.of(request);
        if (imports.isBusy()) {
            throw busy();
        }
        Upload upload = Upload.receive(request, limits.importBytes());
        try {
            ImportStatus begun = imports.begin().orElseThrow(ImportsApi::busy);
            node.spawn(() -> run(begun, query, upload));
            return Reply.json(ACCEPTED, json(begun)).header("Location", "/imports/" + begun.id());
        } catch (RuntimeException e) {
            upload.close();
            throw e;
        }
    }

    private static Problem busy() {
        return Problem.later(
                Problem.UNAVAILABLE, "this node runs another import; send the file again later", DonationsApi.RETRY);
    }

    private void run(ImportStatus begun, ImportQuery query, Upload upload) {
        try (upload) {
            new ImportJob(ledger, query, begun, imports::update).run(upload);
        } catch (InterruptedException e) {
            // The node stops, and forgets the import.
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            imports.update(begun.failed("the import has failed; the node's log says why. Send the file again"));
            log.error("import {} has failed: {}", begun.id(), e.getClass().getName());
        }
    }

    private Reply find(ServerRequest request) {
        Parameters.none(request);
        String id = Parameters.path(request, "id");
        try {
            return Reply.ok(json(imports.status(id)
                    .orElseThrow(() -> Problem.of(Problem.NOT_FOUND, "there is no import with this id"))));
        } catch (ExitException e) {
            throw Problem.of(
                    Problem.NOT_FOUND,
                    "the node of this import is out of reach; send the file again, and nothing is recorded twice");
        }
    }

    private static ObjectNode json(ImportStatus status) {
        ObjectNode json = Reply.object()
                .put("id", status.id())
                .put("state", status.state().name().toLowerCase(Locale.ROOT))
                .put("donations", status.donations())
                .put("recorded", status.recorded())
                .put("known", status.known())
                .put("different", status.different())
                .put("rejected", status.rejected());
        ArrayNode rejects = json.putArray("rejects");
        status.rejects()
                .forEach(reject -> rejects.addObject()
                        .put("file", reject.file())
                        .put("line", reject.line())
                        .put("reason", reject.reason()));
        if (!status.overlapping().isEmpty()) {
            ArrayNode places = json.putArray("overlapping");
            status.overlapping().forEach(places::add);
        }
        status.problem().ifPresent(problem -> json.put("problem", problem));
        return json;
    }
}
