import { start } from '#view/app/start.tsx';

void start();
