%% The Savina programs with plain processes. The records of the Java package `savina` describe the algorithms.
%% Each exported function returns a fun that runs the program once and checks its result. The process that calls
%% the fun is the sink, teller, arbitrator or mall.
-module(pando_bench_savina).

-export([big/2, banking/2, philosophers/2, chameneos/2]).

-define(AMOUNT_MAX, 1000).

checked(What, Expected, Run) -> fun() -> pando_bench:check(What, Expected, Run()) end.

%% As Lehmer.java.
random(State) -> State * 48271 rem 2147483647.

%% Waits for Count messages Message.
await(0, _) -> ok;
await(Count, Message) -> receive Message -> await(Count - 1, Message) end.

%% Stops the processes, and adds up their values, each weighted with the number of its process.
stop(Pids) ->
    [Pid ! stop || Pid <- Pids],
    lists:sum([receive {stopped, Number, Value} -> Number * Value end || _ <- Pids]).

%% ---- big

big(Members, Pings) ->
    Expected = lists:sum([targets(Number, Members, Pings, 0) || Number <- lists:seq(1, Members)]),
    checked(big, Expected, fun() ->
        Sink = self(),
        Pids = [spawn_link(fun() -> member(Number, Pings, Sink) end) || Number <- lists:seq(1, Members)],
        Start = {start, list_to_tuple(Pids)},
        [Pid ! Start || Pid <- Pids],
        await(Members, finished),
        stop(Pids)
    end).

targets(_, _, 0, Sum) ->
    Sum;
targets(Random, Members, Left, Sum) ->
    Next = random(Random),
    targets(Next, Members, Left - 1, Sum + Next rem Members + 1).

member(Number, Pings, Sink) ->
    receive {start, Members} -> member(Number, Members, Sink, ping(Members, Number), Pings, 0) end.

member(Number, Members, Sink, Random, Left, Answered) ->
    receive
        {ping, From} ->
            From ! pong,
            member(Number, Members, Sink, Random, Left, Answered + 1);
        pong when Left > 1 ->
            member(Number, Members, Sink, ping(Members, Random), Left - 1, Answered);
        pong ->
            Sink ! finished,
            member(Number, Members, Sink, Random, 0, Answered);
        stop ->
            Sink ! {stopped, Number, Answered}
    end.

ping(Members, Random) ->
    Next = random(Random),
    element(Next rem tuple_size(Members) + 1, Members) ! {ping, self()},
    Next.

%% ---- banking

banking(Accounts, Transfers) ->
    Weigh = fun(Source, Target, Amount, Sum) -> Sum + Amount * (Target - Source) end,
    checked(banking, fold_transfers(Weigh, 0, Accounts, Transfers, 1), fun() ->
        Teller = self(),
        Pids = [spawn_link(fun() -> account(Number, Teller, 0) end) || Number <- lists:seq(1, Accounts)],
        fold_transfers(fun order/4, list_to_tuple(Pids), Accounts, Transfers, 1),
        await(Transfers, transferred),
        stop(Pids)
    end).

order(Source, Target, Amount, Accounts) ->
    element(Source, Accounts) ! {transfer, element(Target, Accounts), Amount},
    Accounts.

fold_transfers(_, Acc, _, 0, _) ->
    Acc;
fold_transfers(Fun, Acc, Accounts, Left, Random) ->
    First = random(Random),
    Second = random(First),
    Third = random(Second),
    Source = 1 + First rem (Accounts - 1),
    Target = Source + 1 + Second rem (Accounts - Source),
    fold_transfers(Fun, Fun(Source, Target, 1 + Third rem ?AMOUNT_MAX, Acc), Accounts, Left - 1, Third).

account(Number, Teller, Balance) ->
    receive
        {transfer, Target, Amount} ->
            %% With a new reference, the receive skips the messages that are already in the mailbox.
            Ref = make_ref(),
            Target ! {deposit, self(), Ref, Amount},
            receive {deposited, Ref} -> Teller ! transferred end,
            account(Number, Teller, Balance - Amount);
        {deposit, Source, Ref, Amount} ->
            Source ! {deposited, Ref},
            account(Number, Teller, Balance + Amount);
        stop ->
            Teller ! {stopped, Number, Balance}
    end.

%% ---- philosophers

%% Hungry and eating are sets of seats, one bit for each.
-record(table, {philosophers, hungry = 0, eating = 0, granted = 0}).

philosophers(Seats, Meals) ->
    checked(philosophers, Seats * Meals, fun() ->
        Arbitrator = self(),
        Pids = [spawn_link(fun() -> philosopher(Seat, Meals, Arbitrator) end) || Seat <- lists:seq(0, Seats - 1)],
        arbitrator(Seats, #table{philosophers = list_to_tuple(Pids)})
    end).

philosopher(_, 0, Arbitrator) ->
    Arbitrator ! leave;
philosopher(Seat, Meals, Arbitrator) ->
    Arbitrator ! {hungry, Seat},
    receive eat -> Arbitrator ! {release, Seat} end,
    philosopher(Seat, Meals - 1, Arbitrator).

arbitrator(0, #table{granted = Granted}) ->
    Granted;
arbitrator(Seated, #table{hungry = Hungry, eating = Eating} = Table) ->
    receive
        {hungry, Seat} ->
            arbitrator(Seated, offer(Seat, Table#table{hungry = Hungry bor (1 bsl Seat)}));
        {release, Seat} ->
            Released = Table#table{eating = Eating bxor (1 bsl Seat)},
            arbitrator(Seated, offer(right(Seat, Table), offer(left(Seat, Table), Released)));
        leave ->
            arbitrator(Seated - 1, Table)
    end.

offer(Seat, #table{philosophers = Pids, hungry = Hungry, eating = Eating, granted = Granted} = Table) ->
    Bit = 1 bsl Seat,
    case Hungry band Bit =/= 0 andalso Eating band neighbours(Seat, Table) =:= 0 of
        true ->
            element(Seat + 1, Pids) ! eat,
            Table#table{hungry = Hungry bxor Bit, eating = Eating bor Bit, granted = Granted + 1};
        false ->
            Table
    end.

neighbours(Seat, Table) -> (1 bsl left(Seat, Table)) bor (1 bsl right(Seat, Table)).

left(Seat, #table{philosophers = Pids}) -> (Seat + tuple_size(Pids) - 1) rem tuple_size(Pids).

right(Seat, #table{philosophers = Pids}) -> (Seat + 1) rem tuple_size(Pids).

%% ---- chameneos

chameneos(Creatures, Meetings) ->
    checked(chameneos, 2 * Meetings, fun() ->
        Mall = self(),
        Colours = [element(Number rem 3 + 1, {blue, red, yellow}) || Number <- lists:seq(0, Creatures - 1)],
        [spawn_link(fun() -> creature(Colour, Mall, 0) end) || Colour <- Colours],
        mall(Meetings),
        close(Creatures, 0)
    end).

mall(0) ->
    ok;
mall(Meetings) ->
    receive
        {meet, Waiting, _} -> receive {meet, _, _} = Partner -> Waiting ! Partner end
    end,
    mall(Meetings - 1).

close(0, Sum) ->
    Sum;
close(Alive, Sum) ->
    receive
        {meet, Late, _} ->
            Late ! stop,
            close(Alive, Sum);
        {met, Meetings} ->
            close(Alive - 1, Sum + Meetings)
    end.

creature(Colour, Mall, Meetings) ->
    Mall ! {meet, self(), Colour},
    receive
        {meet, Partner, Other} ->
            New = complement(Colour, Other),
            Partner ! {change, New},
            creature(New, Mall, Meetings + 1);
        {change, New} ->
            creature(New, Mall, Meetings + 1);
        stop ->
            Mall ! {met, Meetings}
    end.

complement(Same, Same) -> Same;
complement(One, Other) when One =/= blue, Other =/= blue -> blue;
complement(One, Other) when One =/= red, Other =/= red -> red;
complement(_, _) -> yellow.
