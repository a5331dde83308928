package dev.pando.observer.console;

/// The console's word for the children of its distributed supervisors.
record Noun(String one, String many) {

    static final Noun CHILD = new Noun("child", "children");
    static final Noun SHARD = new Noun("shard", "shards");

    String counted(int count) {
        return Operator.counted(count, one, many);
    }
}
