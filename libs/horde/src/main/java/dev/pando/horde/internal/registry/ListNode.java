package dev.pando.horde.internal.registry;

/// A node of a circular doubly linked list. A node in no list is linked to itself.
class ListNode {

    private ListNode previous = this;
    private ListNode next = this;

    final ListNode previous() {
        return previous;
    }

    final ListNode next() {
        return next;
    }

    /// Whether this node is in no list.
    @SuppressWarnings("ReferenceEquality")
    final boolean isAlone() {
        return next == this;
    }

    /// Inserts an unlinked node after this one.
    final void insertAfter(ListNode node) {
        node.previous = this;
        node.next = next;
        next.previous = node;
        next = node;
    }

    final void unlink() {
        previous.next = next;
        next.previous = previous;
        previous = this;
        next = this;
    }
}
