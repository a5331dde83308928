package dev.pando.cluster.internal.jgroups;

import dev.pando.cluster.JGroupsCookieToken;
import dev.pando.cluster.spi.Refusal;
import java.util.Optional;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.auth.AuthToken;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.AUTH;
import org.jgroups.protocols.AuthHeader;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.JoinRsp;
import org.jgroups.util.MessageBatch;
import org.jspecify.annotations.Nullable;

/// Checks the cookie of those who join or merge, and lets nothing else of strangers through. JGroups' own leaves that
/// to the protocols above, and they trust whoever speaks. Whoever is refused is told so, and both sides log it.
final class CookieAuth extends AUTH {

    private final MessageFilter guard;
    private final RefusalListener reporter;
    private final ConnectionFailures contacts;

    /// @param cookies what is shown and accepted, also when it changes
    CookieAuth(AuthToken cookies, MessageFilter guard, RefusalListener reporter, ConnectionFailures contacts) {
        this.guard = guard;
        this.reporter = reporter;
        this.contacts = contacts;
        setAuthToken(cookies);
        setId(ClassConfigurator.getProtocolId(AUTH.class));
    }

    @Override
    public String getName() {
        return AUTH.class.getSimpleName();
    }

    @Override
    public @Nullable Object up(Message message) {
        if (!guard.passes(message)) {
            return null;
        }
        noteRefusal(message);
        return super.up(message);
    }

    @Override
    public void up(MessageBatch batch) {
        batch.removeIf(message -> !guard.passes(message), true);
        if (!batch.isEmpty()) {
            batch.forEach(this::noteRefusal);
            super.up(batch);
        }
    }

    @Override
    protected boolean handleAuthHeader(GMS.GmsHeader asked, AuthHeader shown, Message message) {
        if (!needsAuthentication(message, asked) || getAuthToken().authenticate(shown.getToken(), message)) {
            return true;
        }
        switch (asked.getType()) {
            case GMS.GmsHeader.JOIN_REQ, GMS.GmsHeader.JOIN_REQ_WITH_STATE_TRANSFER, GMS.GmsHeader.MERGE_REQ -> {
                Optional<Object> address = address(message.getSrc());
                reporter.refused(
                        Refusal.COOKIE,
                        message.getSrc() + address.map(where -> " at " + where).orElse(""),
                        "it asks to join or to merge, and has another cookie");
                sendRejectionMessage(asked.getType(), message.getSrc(), "authentication failed");
            }
            // An answer to what this node has asked.
            default -> refusedBy(message.getSrc());
        }
        return false;
    }

    /// Whether this node may not join. What is answered to a merge shows a cookie, and is looked at with that.
    private void noteRefusal(Message message) {
        if (message.getHeader(GMS_ID) instanceof GMS.GmsHeader header && header.getType() == GMS.GmsHeader.JOIN_RSP) {
            JoinRsp answer = getJoinResponse(message);
            if (answer != null && answer.getFailReason() != null) {
                refusedBy(message.getSrc());
            }
        }
    }

    private void refusedBy(Address other) {
        contacts.refused(address(other).orElse(other), ConnectionFailures.ANOTHER_COOKIE);
    }

    private Optional<Object> address(Address of) {
        return Optional.ofNullable(down_prot.down(new Event(Event.GET_PHYSICAL_ADDRESS, of)));
    }

    /// Shows no cookie. JGroups' own shows this node's to whoever asks with a wrong one.
    @Override
    protected void sendMergeRejectionMessage(Address to) {
        down_prot.down(new EmptyMessage(to)
                .setFlag(Message.Flag.OOB)
                .putHeader(GMS_ID, new GMS.GmsHeader(GMS.GmsHeader.MERGE_RSP).setMergeRejected(true))
                .putHeader(id, new AuthHeader(new JGroupsCookieToken())));
    }
}
