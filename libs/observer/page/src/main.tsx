import { render } from "preact";
import { App } from "./app";
import { model } from "./model";

render(<App />, document.body);
model.start();
